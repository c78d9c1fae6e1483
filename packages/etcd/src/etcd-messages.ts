/**
 * Protobuf descriptors for the used part of etcd's v3 API
 * (https://etcd.io/docs/v3.4/dev-guide/api_reference_v3/).
 */

type ProtobufFields = Readonly<
  Record<string, readonly [id: number, type: string, rule?: "repeated"]>
>;

function message(
  fields: ProtobufFields,
  oneof?: { readonly name: string; readonly of: readonly string[] },
): object {
  const described = Object.entries(fields).map(([name, [id, type, rule]]) => [
    name,
    { id, type, ...(rule === undefined ? {} : { rule }) },
  ]);
  return {
    fields: Object.fromEntries(described),
    ...(oneof === undefined ? {} : { oneofs: { [oneof.name]: { oneof: oneof.of } } }),
  };
}

const unary = (name: string): object => ({
  requestType: `${name}Request`,
  responseType: `${name}Response`,
});
const streaming = (name: string): object => ({
  ...unary(name),
  requestStream: true,
  responseStream: true,
});

const header = [1, "ResponseHeader"] as const;

const nested: Readonly<Record<string, object>> = {
  KV: { methods: { Range: unary("Range"), Txn: unary("Txn"), Compact: unary("Compaction") } },
  Watch: { methods: { Watch: streaming("Watch") } },
  Lease: {
    methods: {
      LeaseGrant: unary("LeaseGrant"),
      LeaseRevoke: unary("LeaseRevoke"),
      LeaseKeepAlive: streaming("LeaseKeepAlive"),
    },
  },
  Auth: { methods: { Authenticate: unary("Authenticate") } },
  ResponseHeader: message({ revision: [3, "int64"] }),
  KeyValue: message({
    key: [1, "bytes"],
    create_revision: [2, "int64"],
    mod_revision: [3, "int64"],
    version: [4, "int64"],
    value: [5, "bytes"],
    lease: [6, "int64"],
  }),
  RangeRequest: message({
    key: [1, "bytes"],
    range_end: [2, "bytes"],
    limit: [3, "int64"],
    revision: [4, "int64"],
    sort_order: [5, "int32"],
    sort_target: [6, "int32"],
    keys_only: [8, "bool"],
    count_only: [9, "bool"],
  }),
  RangeResponse: message({
    header,
    kvs: [2, "KeyValue", "repeated"],
    more: [3, "bool"],
    count: [4, "int64"],
  }),
  PutRequest: message({ key: [1, "bytes"], value: [2, "bytes"], lease: [3, "int64"] }),
  DeleteRangeRequest: message({ key: [1, "bytes"], range_end: [2, "bytes"] }),
  RequestOp: message(
    {
      request_range: [1, "RangeRequest"],
      request_put: [2, "PutRequest"],
      request_delete_range: [3, "DeleteRangeRequest"],
    },
    { name: "request", of: ["request_range", "request_put", "request_delete_range"] },
  ),
  ResponseOp: message(
    { response_range: [1, "RangeResponse"] },
    { name: "response", of: ["response_range"] },
  ),
  Compare: message(
    {
      result: [1, "int32"],
      target: [2, "int32"],
      key: [3, "bytes"],
      version: [4, "int64"],
      create_revision: [5, "int64"],
      mod_revision: [6, "int64"],
      value: [7, "bytes"],
    },
    { name: "target_union", of: ["version", "create_revision", "mod_revision", "value"] },
  ),
  TxnRequest: message({
    compare: [1, "Compare", "repeated"],
    success: [2, "RequestOp", "repeated"],
    failure: [3, "RequestOp", "repeated"],
  }),
  TxnResponse: message({
    header,
    succeeded: [2, "bool"],
    responses: [3, "ResponseOp", "repeated"],
  }),
  CompactionRequest: message({ revision: [1, "int64"] }),
  CompactionResponse: message({ header }),
  Event: message({ type: [1, "int32"], kv: [2, "KeyValue"] }),
  WatchCreateRequest: message({
    key: [1, "bytes"],
    range_end: [2, "bytes"],
    start_revision: [3, "int64"],
    fragment: [8, "bool"],
  }),
  WatchRequest: message(
    { create_request: [1, "WatchCreateRequest"] },
    { name: "request_union", of: ["create_request"] },
  ),
  WatchResponse: message({
    header,
    created: [3, "bool"],
    canceled: [4, "bool"],
    compact_revision: [5, "int64"],
    cancel_reason: [6, "string"],
    fragment: [7, "bool"],
    events: [11, "Event", "repeated"],
  }),
  LeaseGrantRequest: message({ TTL: [1, "int64"], ID: [2, "int64"] }),
  LeaseGrantResponse: message({ header, ID: [2, "int64"], TTL: [3, "int64"] }),
  LeaseRevokeRequest: message({ ID: [1, "int64"] }),
  LeaseRevokeResponse: message({ header }),
  LeaseKeepAliveRequest: message({ ID: [1, "int64"] }),
  LeaseKeepAliveResponse: message({ header, ID: [2, "int64"], TTL: [3, "int64"] }),
  AuthenticateRequest: message({ name: [1, "string"], password: [2, "string"] }),
  AuthenticateResponse: message({ header, token: [2, "string"] }),
};

export const descriptors: object = { nested: { etcdserverpb: { nested } } };

export interface KeyValue {
  readonly key: Buffer;
  readonly value: Buffer;
  readonly create_revision: number;
  readonly mod_revision: number;
  readonly version: number;
  /** 0 for none. */
  readonly lease: number;
}

export interface RangeRequest {
  readonly key: string | Buffer;
  readonly range_end?: string | Buffer;
  readonly limit?: number;
  readonly revision?: number;
  readonly sort_order?: number;
  readonly sort_target?: number;
  readonly keys_only?: boolean;
  readonly count_only?: boolean;
}

export interface RangeResponse {
  readonly header: { readonly revision: number };
  readonly kvs: readonly KeyValue[];
  readonly more: boolean;
  readonly count: number;
}

export type Compare =
  | { readonly key: string; readonly create_revision: number }
  | { readonly key: string; readonly mod_revision: number }
  /** Changed at this revision or later; at 0 the key may be missing. */
  | { readonly key: string; readonly changed_since: number }
  | { readonly key: string; readonly value: string };

export type RequestOp =
  | { readonly request_range: RangeRequest }
  | {
      readonly request_put: {
        readonly key: string;
        readonly value: string | Buffer;
        readonly lease?: number;
      };
    }
  | { readonly request_delete_range: { readonly key: string; readonly range_end?: string } };

export interface TxnRequest {
  readonly compare: readonly Compare[];
  readonly success: readonly RequestOp[];
  readonly failure?: readonly RequestOp[];
}

export interface TxnResponse {
  readonly header: { readonly revision: number };
  readonly succeeded: boolean;
  readonly responses: readonly { readonly response_range?: RangeResponse }[];
}

export interface WatchResponse {
  readonly header: { readonly revision: number };
  readonly created: boolean;
  readonly canceled: boolean;
  readonly compact_revision: number;
  readonly cancel_reason: string;
  /** The next response may have more events of the last revision. */
  readonly fragment: boolean;
  /** `type` 0: put, 1: deleted. */
  readonly events: readonly { readonly type: number; readonly kv: KeyValue }[];
}

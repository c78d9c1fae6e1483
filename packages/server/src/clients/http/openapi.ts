/** Describes `/v1/znodes` and OFREP for tools, in OpenAPI 3.1. It follows SPEC.md, part N. */
import { errorCodes } from "@copse/protocol";
import { ofrepPaths } from "../ofrep/ofrep-paths.ts";

const text = { type: "string" } as const;

function parameter(
  name: string,
  place: "header" | "query",
  description: string,
  schema: object = text,
): object {
  return { name, in: place, description, schema };
}

function aSwitch(name: string, description: string): object {
  return parameter(name, "query", description, { type: "boolean", default: false });
}

const errors = {
  400: "The request is malformed, or has a condition that is not supported",
  401: "Credentials are missing or wrong",
  403: "The credentials lack the permission, or the origin is foreign",
  404: "There is no such znode",
  409: "The znode has children, or its parent is ephemeral",
  412: "A condition does not hold",
  413: "The data or the subtree is too large",
  415: "The body has a Content-Encoding",
  421: "Host is no name of this hub",
  422: "The data does not fit the schema of its policy",
  429: "Too many requests; nothing was done",
  500: "The request failed on the member",
  503: "The member can't serve now; the outcome of a write is unknown",
  507: "A quota or a budget is used up",
} as const;

function refusals(...own: (keyof typeof errors)[]): object {
  const content = { "application/json": { schema: { $ref: "#/components/schemas/Refusal" } } };
  const statuses = [400, 401, 403, 412, 421, 429, 500, 503, ...own] as const;
  return Object.fromEntries(
    statuses.map((status) => [status, { description: errors[status], content }]),
  );
}

const headers = {
  ETag: { description: "Names this version of the data", schema: text },
  "Last-Modified": { description: "The time of the last change of the data", schema: text },
};
const data = {
  "application/json": { schema: {} },
  "text/plain": { schema: text },
  "application/octet-stream": { schema: { type: "string", format: "binary" } },
};
const conditions = [
  parameter("If-Match", "header", "Only if the znode has one of these tags; * is any"),
  parameter("If-None-Match", "header", "Only if the znode has none of these tags; * is any"),
  parameter("If-Unmodified-Since", "header", "Only if the data has not changed since this date"),
];
const version = parameter("version", "query", "Only if the znode exists and has this version");
const why = parameter("why", "query", "The reason, which the history and the audit log show");
const reading = [
  ...conditions,
  parameter("wait", "query", "Answer after a change, or after this time: 30s, at most 55s"),
  aSwitch("children", "The names of the children in place of the data"),
];
const unchanged = { description: "If-None-Match names the present version", headers };

const znode = {
  parameters: [
    {
      name: "path",
      in: "path",
      required: true,
      description: "The path of the znode, such as config/web. Its slashes may be written as %2F",
      schema: text,
    },
  ],
  get: {
    operationId: "getZnode",
    summary: "Read the data of a znode",
    parameters: [
      ...reading,
      parameter(
        "after",
        "query",
        "Empty, or the last answer's cursor: wait for news, and answer with JSON that has cursor, stat and data",
      ),
      aSwitch("stream", "Server-sent events with the present data, and with each change"),
      parameter("Last-Event-ID", "header", "With stream: send only changes after this event"),
    ],
    responses: {
      200: {
        description: "The data, the children, or the stream",
        headers,
        content: { ...data, "text/event-stream": { schema: text } },
      },
      304: unchanged,
      ...refusals(404, 413, 507),
    },
  },
  put: {
    operationId: "putZnode",
    summary: "Set the data, and create the znode and its ancestors if they are missing",
    parameters: [
      ...conditions,
      why,
      parameter("ttl", "query", "Delete the znode if it is not written for this long, such as 30s"),
      aSwitch("force", "Also store an empty body or other text over JSON, or an invalid flag"),
      version,
    ],
    requestBody: { description: "The data, which is stored as it is", content: data },
    responses: {
      200: { description: "The data was set", headers },
      201: { description: "The znode was created", headers },
      ...refusals(409, 413, 415, 422, 507),
    },
  },
  delete: {
    operationId: "deleteZnode",
    summary: "Delete the znode",
    parameters: [
      ...conditions,
      aSwitch("recursive", "Also delete everything below it"),
      why,
      version,
    ],
    responses: { 204: { description: "The znode was deleted" }, ...refusals(404, 409, 413) },
  },
};

const refusal = {
  type: "object",
  required: ["error"],
  properties: {
    error: {
      type: "object",
      required: ["code", "message"],
      properties: { code: { type: "string", enum: errorCodes }, message: text, path: text },
    },
    status: { type: "integer" },
  },
};

export const openapi: string = JSON.stringify({
  openapi: "3.1.0",
  info: {
    title: "copse: znodes and feature flags over HTTP",
    version: "1",
    license: { name: "MIT", identifier: "MIT" },
  },
  servers: [{ url: "/" }],
  security: [{}, { token: [] }, { password: [] }],
  paths: { "/v1/znodes/{path}": znode, ...ofrepPaths },
  components: {
    schemas: { Refusal: refusal },
    securitySchemes: {
      token: { type: "http", scheme: "bearer", bearerFormat: "JWT" },
      password: { type: "http", scheme: "basic" },
    },
  },
});

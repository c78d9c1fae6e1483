/** The routes of OFREP in OpenAPI 3.1, for `/v1/openapi.json`. It follows SPEC.md, N19 to N23. */

const text = { type: "string" } as const;

const evaluation = {
  type: "object",
  properties: {
    key: text,
    value: { description: "Absent if the caller's default applies" },
    reason: { enum: ["STATIC", "TARGETING_MATCH", "SPLIT", "DISABLED"] },
    variant: text,
    metadata: { type: "object" },
    errorCode: {
      enum: [
        "FLAG_NOT_FOUND",
        "PARSE_ERROR",
        "TARGETING_KEY_MISSING",
        "INVALID_CONTEXT",
        "GENERAL",
      ],
    },
    errorDetails: text,
  },
};

const allFlags = {
  type: "object",
  required: ["flags"],
  properties: {
    flags: { type: "array", items: evaluation },
    eventStreams: { type: "array", description: "Only if the flags can be read without a token" },
  },
};

const context = { type: "object", properties: { targetingKey: text } };
const requestBody = json("The user's attributes", { type: "object", properties: { context } });

const refusals = {
  400: json("The context or the flag is invalid, or a share needs a targetingKey", evaluation),
  401: { description: "Credentials are missing or wrong" },
  403: { description: "The caller may not read the znode, or the origin is foreign" },
  429: { description: "Too many requests" },
  503: { description: "The member can't serve now" },
};

function json(description: string, schema: object): object {
  return { description, content: { "application/json": { schema } } };
}

function inPath(name: string, description: string): object {
  return { name, in: "path", required: true, description, schema: text };
}

/** @param suffix makes the ids of the operations unique */
function pathsBelow(base: string, znode: string, suffix: string, parameters: object[]): object {
  return {
    [`${base}/ofrep/v1/evaluate/flags/{key}`]: {
      post: {
        operationId: `evaluateFlag${suffix}`,
        summary: `Evaluate one feature flag of ${znode}`,
        parameters: [...parameters, inPath("key", "The name of the flag")],
        requestBody,
        responses: {
          200: json("The flag's value for this context", evaluation),
          404: json("There is no such flag", evaluation),
          ...refusals,
        },
      },
    },
    [`${base}/ofrep/v1/evaluate/flags`]: {
      post: {
        operationId: `evaluateFlags${suffix}`,
        summary: `Evaluate all feature flags of ${znode}`,
        parameters: [
          ...parameters,
          { name: "If-None-Match", in: "header", description: "An earlier ETag", schema: text },
          { name: "flagConfigEtag", in: "query", description: "An event's etag", schema: text },
        ],
        requestBody,
        responses: {
          200: {
            ...json("A value or an error for each flag", allFlags),
            headers: { ETag: { schema: text } },
          },
          304: { description: "Neither the flags nor the context have changed" },
          ...refusals,
        },
      },
    },
    [`${base}/ofrep/v1/events`]: {
      get: {
        operationId: `followFlags${suffix}`,
        summary: `Be told when to evaluate the feature flags of ${znode} again`,
        parameters,
        responses: {
          200: {
            description: "Server-sent events",
            content: { "text/event-stream": { schema: text } },
          },
          403: refusals[403],
        },
      },
    },
  };
}

export const ofrepPaths: object = {
  ...pathsBelow("", "/config/flags", "", []),
  ...pathsBelow("/v1/flags/{path}", "a znode", "At", [
    inPath("path", "The path of the znode, such as shop/flags. Its slashes may be written as %2F"),
  ]),
};

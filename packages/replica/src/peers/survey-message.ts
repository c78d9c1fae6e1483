/**
 * The messages of a survey. Each carries its own way, so those in between keep nothing.
 *
 * Questions and answers are JSON that only their two ends read. One that an end does not
 * understand costs that survey, and not the link.
 */
import { list, type MessageHead, record, text } from "./peer-fields.ts";

interface SurveyWay {
  readonly id: string;
  /** The next on the way. An external engine shows each message to all members. */
  readonly to: string;
  /** From the one who asks to the neighbour of the one who answers. */
  readonly via: readonly string[];
}

export type SurveyMessage =
  | (SurveyWay & { readonly kind: "survey"; readonly question: object })
  | (SurveyWay & {
      readonly kind: "surveyed";
      readonly of: string;
      /** A new value at each start of `of`. */
      readonly boot: string;
      /** The peers to which `of` has passed the question. */
      readonly asked: readonly string[];
      readonly answer: unknown;
    });

export function decodeSurveyMessage(head: MessageHead): SurveyMessage {
  const way = { id: text(head["id"]), to: text(head["to"]), via: list(head["via"]).map(text) };
  if (head["kind"] === "survey")
    return { kind: "survey", ...way, question: record(head["question"]) };
  return {
    kind: "surveyed",
    ...way,
    of: text(head["of"]),
    boot: text(head["boot"]),
    asked: list(head["asked"]).map(text),
    answer: head["answer"],
  };
}

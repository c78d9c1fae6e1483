/** Joins parts that are JSON already. */
import { nestedLiteral } from "./literal.ts";
import { hasBytes, JoinedPieces, type Piece } from "./long-text.ts";
import { literalIn, type Value } from "./value.ts";

/**
 * @param members are encoded by `JSON.stringify`; the values of `texts` are JSON already.
 * @example jsonObject({ n: 1 }, { frame: "[2]" }) // {"n":1,"frame":[2]}
 */
export function jsonObject(members: object, texts: Readonly<Record<string, string>>): string {
  let text = JSON.stringify(members).slice(0, -1);
  for (const name in texts) text += `${text === "{" ? "" : ","}"${name}":${texts[name]}`;
  return `${text}}`;
}

export type JsonPiece = Piece | number | boolean;

function isBytes(item: JsonPiece): item is Piece {
  return typeof item === "object" && hasBytes(item);
}

/** A JSON array in which bytes stay bytes. */
export function arrayOf(items: readonly JsonPiece[]): Piece {
  if (!items.some(isBytes)) return `[${items.join(",")}]`;
  const array = new JoinedPieces();
  for (const item of items) {
    array.add(array.length === 0 ? "[" : ",");
    array.add(typeof item === "object" ? item : String(item));
  }
  array.add("]");
  return array;
}

export function objectOf(members: Readonly<Record<string, JsonPiece>>): Piece {
  let object: JoinedPieces | null = null;
  let [text, comma] = ["{", ""];
  for (const name in members) {
    const member = members[name]!;
    text += `${comma}"${name}":`;
    comma = ",";
    if (!isBytes(member)) text += member;
    else {
      object ??= new JoinedPieces();
      object.add(text);
      object.add(member);
      text = "";
    }
  }
  object?.add(`${text}}`);
  return object ?? `${text}}`;
}

export function nestedLiteralIn(value: Value): Piece {
  const literal = literalIn(value);
  if (typeof literal === "string") return nestedLiteral(literal);
  return {
    length: literal.length + 4,
    toString: () => nestedLiteral(value.json),
    writeTo: (writer) =>
      void writer.text('"\\"').escaped(literal.bytes.subarray(1, -1)).text('\\""'),
  };
}

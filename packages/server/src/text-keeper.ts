/** Makes the core keep its long texts in buffers. */
import { Buffer, isUtf8 } from "node:buffer";
import { keepLongTexts } from "@copse/protocol";
import { type BufferText, BufferWriter, keptCopy } from "./kept-text.ts";
import { textLiteral } from "./long-literals.ts";

const writer = new BufferWriter();

export function keepTexts(): void {
  keepLongTexts({ text, literalOfData, plainLiteral, writer: () => new BufferWriter() });
}

function text(long: string): BufferText {
  return keptCopy(writer.text(long).release());
}

function plainLiteral(json: string): BufferText | null {
  const literal = writer.text(json).release();
  return textLiteral(literal, literal.length - 2);
}

function literalOfData(bytes: Uint8Array): BufferText | null {
  const { buffer, byteOffset, length } = bytes;
  writer.text('"');
  if (isUtf8(bytes)) return textLiteral(writer.escaped(bytes).text('"').release(), length);
  writer.text(Buffer.from(buffer, byteOffset, length).toString("base64"));
  return keptCopy(writer.text('"').release(), { bytes: length, isBase64: true });
}

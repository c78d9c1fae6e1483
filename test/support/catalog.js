/** JSON that compresses like a shop's catalog: repeated keys, and values that differ. */
const words =
  "alder ash aspen beech birch cedar elder elm fir hazel holly larch lime maple oak pine".split(
    " ",
  );

/** Returns at least this many bytes, and the same text for the same arguments. */
export function catalog(bytes, seed = 1) {
  let state = seed;
  const below = (count) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % count;
  };
  const word = () => words[below(words.length)];
  const items = [];
  for (let length = 1; length < bytes;) {
    const item = JSON.stringify({
      id: 1_000 * seed + items.length,
      name: `${word()} ${word()}`,
      price: below(10_000) / 100,
      stock: below(200),
      tags: [word(), word()],
      available: below(2) === 0,
    });
    items.push(item);
    length += item.length + 1;
  }
  return `[${items.join(",")}]`;
}

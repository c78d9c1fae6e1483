/** Types that tie a value to the definition of its znode. */

/** `NoInfer`, which needs TypeScript 5.4: only the definition decides what `T` is. */
export type Defined<T> = [T][T extends unknown ? 0 : never];

/**
 * A `T` as the compiler infers it with `const`, which keeps literals but makes arrays read-only.
 */
export type Literal<T> = T extends (...given: never) => unknown
  ? T
  : { readonly [Key in keyof T]: Literal<T[Key]> };

/**
 * Accepts a `Value` that may be a `T` although the compiler can't tell, such as one with `string`
 * in place of `"light" | "dark"`. A literal that `T` lacks is refused.
 */
export type Plausible<T, Value> = true extends MayBe<T, Value> ? unknown : T;

type MayBe<T, Value> = [Value] extends [T]
  ? true
  : [T] extends [Value]
    ? true
    : Value extends readonly (infer Item)[]
      ? T extends readonly (infer Wanted)[]
        ? false extends (Item extends unknown ? Is<MayBe<Wanted, Item>> : never)
          ? false
          : true
        : false
      : Value extends object
        ? T extends object
          ? false extends {
              [Key in keyof Value]-?: Key extends keyof T ? Is<MayBe<T[Key], Value[Key]>> : false;
            }[keyof Value]
            ? false
            : true
          : false
        : T extends Value
          ? true
          : false;

/** One member of a union is enough. */
type Is<Answers> = true extends Answers ? true : false;

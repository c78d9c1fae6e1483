/** Lets the stubs of released programs leave out the members that later releases have added. */

/** For the last overload, from which `ReturnType` and mocks take their type. */
export type Stubbed<Whole, Base> = Base & {
  // biome-ignore lint/suspicious/noExplicitAny: only `any` can be optional and be called unchecked
  [Name in Exclude<keyof Whole, keyof Base>]?: any;
};

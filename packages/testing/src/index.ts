/** The API for users' tests. */
export {
  type TestClientOptions,
  TestEnsemble,
  type TestEnsembleOptions,
  type TestReaderOptions,
  testEnsemble,
} from "./test-ensemble.ts";

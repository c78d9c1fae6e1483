/** The tests of an ensemble pass on etcd, too. */
// @module-tag full

import { hasEtcd } from "../../support/etcd.ts";

process.env["COPSE_ORDER"] = "etcd";

// The query makes it another module, because a worker may have loaded it before.
const suite = "../ensemble/ensemble.test.ts?on-etcd";
if (hasEtcd("an ensemble on etcd")) await import(suite);

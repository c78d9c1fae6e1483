/**
 * The interfaces, each with its public names: exports, `.methods` of the client, and commands.
 * Before you add a name, look at each cell of its column.
 */
export const columns = {
  "plain calls": `
    connect open checkOptions compareSequences hostPorts isCopseError isMasked lookingSignal
    reportOutages watchForCrash traced bindToProcess closeOnSignals
    absolutePath encodeName joinPath nameOf parentOf relativePath standingOf
    .create .get .set .update .delete .exists .children .childrenWithStats .count .getAcl .setAcl
    .read .sync .auth .logout .explain .whoami .standing .ephemerals .watch .changes .observe
    .connected .onState .close .quotas .ensemble .sessions .queues .watchers .recent .stats .search
    .snapshot .revoke .revoked .endSession .reconfig .stepTime
    asOf changedBetween forget history restore undo
    canaryName rejectedValues reportUse rollouts subscribers withdraw
    beginnings carrySubtree isSameSubtree planSubtree raiseCounter readSubtree withAcls writeSubtree
    planRestore restoreSubtree decodeText formatJson formatSubtree isSalted jsonFaultAt parseSubtree
    placeIn`,
  "typed calls": "defineNode textNode edit defineFlags",
  "sealed calls": "sealed",
  multi: ".multi",
  recipes: `
    barrier counter runCoordinator schedule doubleBarrier election lead observeLeader group lock
    lockHolder tryLock withLock multiLock own ownerOf partitionOf persistentEphemeral presence
    readLock writeLock reservations rollout semaphore listService services setDrained treeCache
    cancelJob clearJobs countJobs discardJob retryJob workQueue`,
  stores: `
    .store .cacheSlot liveStore openReader idbCache localCache fileCache bucketOf canaries
    flagValue FlagProvider`,
  React: `
    CopseProvider ReaderProvider LiveProvider useChildren useCopse useNode usePresence useStatus
    useStore`,
  "shared tabs": "connectShared",
  liveValues: "liveValues",
  "the command": `
    init token key get set create rm ls stat tree search watch quota history diff undo restore
    notify forget subscribers rollouts withdraw lock elect locks unlock jobs owners cron services
    register follow export import apply check schema whoami explain getacl setacl rules revoke
    revoked dev serve edge check-config config config-schema hash-password status member drain move
    session hash time perf snapshot recover verify log completion`.replace(/\S+/g, "copse:$&"),
  HTTP: "",
  OFREP: "",
  startHub: "startHub",
  "copse/testing": "testEnsemble",
} as const;

export type Column = keyof typeof columns;

/** The interfaces through which nobody can write a znode. */
export const readingColumns = ["stores", "shared tabs", "liveValues", "OFREP"] as const;

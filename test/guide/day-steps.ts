/** The steps of the ordinary day that no page of the guide has, and the commands without a step. */

/** An admin types each of them. CI runs the first three. */
export const routines: readonly string[] = [
  "copse member hand-over",
  "copse drain 2",
  "copse drain 2 --off",
  "copse member demote 3; copse member promote 3",
  "copse rules get > rules.json; copse rules set rules.json",
  "copse quota set /locks --count 1000; copse quota remove /locks",
  "copse setacl /locks world:anyone:rwcda",
  "copse history on /locks; copse history off /locks",
  `echo '{"type":"integer"}' > n.json; copse schema set /config/n n.json; copse schema remove /config/n`,
  "copse create /config/n 1; copse set /config/n 2; copse restore /config/n --at v0; copse forget /config/n",
  "copse export /config > all.ndjson; copse import /copy --file all.ndjson; copse rm /copy --recursive",
  "copse lock /locks/turns -- true; copse elect /election/once -- true",
  "copse perf --seconds 1 --outstanding 4",
];

export const withoutStep: Readonly<Record<string, string>> = {
  "it changes no hub":
    "ls, stat, tree, search, watch, diff, rollouts, cron, follow, check, getacl, revoked, config, config-schema, hash-password, log, completion, schema get, rules check, rules first, snapshot status",
  "the README excepts it, like unlock and revoke, which are steps": "session kill",
  "it would open the hub to everyone": "rules remove",
  "it changes only the ephemerals of one rollout or one instance": "withdraw, register",
  "it starts another kind of server, whose tests have their own lock holders": "dev, edge, move",
  "like snapshot restore, it needs stopped workers and makes a new hub": "recover",
};

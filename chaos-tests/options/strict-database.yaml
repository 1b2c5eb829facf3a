title: OpenBao on PostgreSQL with Patroni in three regions, with strict quorum commit
system: two-region-database
sites:
  patroni: [1, 2, 3]
settings:
  synchronous_mode: {value: quorum, reason: "A commit waits for any one standby, so a lost standby delays none."}
  synchronous_mode_strict: {value: true, reason: The primary accepts no write without a synchronous standby.}

title: One OpenBao cluster across all regions, with the shortest supported timeouts
system: openbao
timeouts: 1000-2000

// The snapshot command of etcdutl, which restore trials run.
package main

import (
	"os"

	"go.etcd.io/etcd/etcdutl/v3/etcdutl"
)

func main() {
	root := etcdutl.NewSnapshotCommand()
	// The first argument is the word "snapshot".
	root.SetArgs(os.Args[min(2, len(os.Args)):])
	if root.Execute() != nil {
		os.Exit(1)
	}
}

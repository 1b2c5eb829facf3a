// Command vendorclients writes through the vendors' Go clients, for VendorClientsAcceptance.
//
// Usage: vendorclients MODE RATE ADDRESS...
//
// The nearest address comes first. For each write, it prints the start and the end in Unix nanoseconds, and whether
// the write succeeded. It exits when its standard input closes.
package main

import (
	"context"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"os"
	"strconv"
	"sync/atomic"
	"time"

	bao "github.com/openbao/openbao/api/v2"
	etcd "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
)

type writer func(key string) error

func main() {
	mode, rate, addresses := os.Args[1], must(strconv.Atoi(os.Args[2])), os.Args[3:]
	var write writer
	switch mode {
	case "round-robin":
		write = etcdWriter(addresses)
	case "pick-first":
		write = etcdWriter(addresses, grpc.WithDisableServiceConfig())
	case "balancer":
		write = baoWriter(balancer(addresses))
	default:
		log.Fatalf("unknown mode %q", mode)
	}
	go func() {
		for due := range time.Tick(time.Second / time.Duration(rate)) {
			go func() {
				err := write(fmt.Sprintf("go-%d-%d", os.Getpid(), due.UnixNano()))
				fmt.Println(due.UnixNano(), time.Now().UnixNano(), err == nil)
			}()
		}
	}()
	must(io.Copy(io.Discard, os.Stdin))
}

func etcdWriter(addresses []string, options ...grpc.DialOption) writer {
	client := must(etcd.New(etcd.Config{Endpoints: addresses, DialOptions: options, Logger: zap.NewNop()}))
	return func(key string) error {
		// The client has no timeout of its own. This one is that of applications/etcd.yaml.
		ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
		defer cancel()
		_, err := client.Put(ctx, key, key)
		return err
	}
}

// baoWriter takes its token from BAO_TOKEN.
func baoWriter(address string) writer {
	config := bao.DefaultConfig()
	config.Address = address
	secrets := must(bao.NewClient(config)).KVv2("kv")
	return func(key string) error {
		_, err := secrets.Put(context.Background(), key, map[string]any{"v": key})
		return err
	}
}

// balancer serves the one address that OpenBao's client takes, and forwards to the node whose health check passes.
func balancer(addresses []string) string {
	active := make([]atomic.Bool, len(addresses))
	checks := http.Client{Timeout: 2 * time.Second, Transport: &http.Transport{}}
	for node, address := range addresses {
		go func() {
			for range time.Tick(250 * time.Millisecond) {
				response, err := checks.Head("http://" + address + "/v1/sys/health")
				active[node].Store(err == nil && response.StatusCode == http.StatusOK)
			}
		}()
	}
	return httptest.NewServer(&httputil.ReverseProxy{
		Transport: &http.Transport{MaxIdleConnsPerHost: 100},
		ErrorLog:  log.New(io.Discard, "", 0),
		// A redirect names a host that only the nodes can resolve.
		ModifyResponse: func(response *http.Response) error {
			if response.StatusCode == http.StatusTemporaryRedirect {
				response.Header.Set("Location", "http://"+response.Request.Host+response.Request.URL.Path)
			}
			return nil
		},
		// Without an active node, the request has no host and gets status 502.
		Rewrite: func(request *httputil.ProxyRequest) {
			for node, address := range addresses {
				if active[node].Load() {
					request.Out.URL.Scheme, request.Out.URL.Host = "http", address
				}
			}
		},
	}).URL
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

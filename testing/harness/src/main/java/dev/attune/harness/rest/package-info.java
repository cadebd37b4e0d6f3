/** HTTP and gRPC clients for tests and benchmarks, and a server that records the requests it receives. */
@NullMarked
package dev.attune.harness.rest;

import org.jspecify.annotations.NullMarked;

/**
 * Says why an outage lasted as long as it did, from who led, who could reach whom, what each probe got and what
 * operators did. It knows no product. A cause that the record does not prove is unknown. Start at
 * {@link dev.longhaul.results.figure.cause.Explanations}. Times are nanoseconds since the run's origin.
 */
package dev.longhaul.results.figure.cause;

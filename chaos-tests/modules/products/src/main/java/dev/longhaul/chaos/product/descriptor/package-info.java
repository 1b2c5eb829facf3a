/**
 * Reads the YAML files that describe a product. Nothing here starts or contacts one.
 *
 * <p>Start at {@link dev.longhaul.chaos.product.descriptor.SystemReader}.
 */
package dev.longhaul.chaos.product.descriptor;

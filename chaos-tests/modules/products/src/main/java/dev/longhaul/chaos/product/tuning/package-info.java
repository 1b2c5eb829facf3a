/**
 * A product's timing settings in its own terms: how a descriptor declares them, and how they are read from
 * configuration files, flags and variables. Start at {@link dev.longhaul.chaos.product.tuning.Tuning}. The
 * wrappers that it reads are data, which the resource {@code common.yaml} describes.
 *
 * <p>The files contain credentials and addresses. No message of this package quotes a value other than the number or
 * the switch of a declared setting.
 */
package dev.longhaul.chaos.product.tuning;

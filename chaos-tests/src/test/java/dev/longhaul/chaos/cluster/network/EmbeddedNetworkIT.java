package dev.longhaul.chaos.cluster.network;

import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** The network that needs no container engine. */
@ParameterizedClass
@EnumSource(value = NetworkUnderTest.class, names = "EMBEDDED_PROXY")
class EmbeddedNetworkIT extends NetworkContract {}

package dev.longhaul.chaos.cluster.network;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** All other networks. */
@Tag("long")
@ParameterizedClass
@EnumSource(value = NetworkUnderTest.class, names = "EMBEDDED_PROXY", mode = EnumSource.Mode.EXCLUDE)
class ContainerNetworksIT extends NetworkContract {}

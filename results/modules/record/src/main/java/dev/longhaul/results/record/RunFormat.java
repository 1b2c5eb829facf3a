package dev.longhaul.results.record;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** How lines are spelled on disk: snake_case fields, enum constants in lower case (roles as they are), seeds as text. */
public final class RunFormat {
    public static final String HEADER = "run.json";
    public static final String ROOM = HEADER + ".room";
    public static final String PACKED = ".gz";
    /** Longest line that is read. */
    static final int MAX_LINE = 4 << 20;

    public static final JsonMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .addModule(new Jdk8Module()).addModule(new SimpleModule().addSerializer(String.class, new MaskedText()))
            .annotationIntrospector(new Spelling()).addMixIn(RunEvent.class, TypedEvent.class)
            .addMixIn(HistoryLine.class, TypedHistory.class).addMixIn(SystemRecord.class, SystemKeys.class)
            .addMixIn(TrialRecord.class, TrialKeys.class).addMixIn(RunHeader.class, TextSeed.class)
            .addMixIn(RunHeader.EarlierRun.class, TextSeed.class).addMixIn(Timeouts.class, FixedUnlessSaid.class)
            .addMixIn(Probe.class, ProbeKeys.class).addMixIn(TwinRecord.class, TextSeed.class)
            .addMixIn(FaultRecord.class, OptionalFaultKeys.class)
            .addMixIn(SimulatedCell.class, TextSeed.class).addMixIn(SweepHeader.class, TextSeed.class)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
            .disable(JsonGenerator.Feature.FLUSH_PASSED_TO_STREAM)
            .build();

    private RunFormat() {
    }

    /** The file of each kind of line, by the type that all its lines have. */
    public enum Lines {
        TRIALS("trials.ndjson", TrialRecord.class),
        EVENTS("events.ndjson", RunEvent.class),
        FAULTS("faults.ndjson",
                FaultRecord.class),
        LINKS("links.ndjson", DelayChange.class),
        HISTORY("history.ndjson",
                HistoryLine.class),
        TWINS("twins.ndjson",
                TwinRecord.class),
        ACCESSES("accesses.ndjson",
                Access.class),
        STEPS("steps.ndjson", ManualStep.class),
        PROBES("probes.ndjson", Probe.class),
        MEASUREMENTS("measurements.ndjson", Measurement.class);

        public final String file;
        public final Class<? extends RunLine> type;

        Lines(String file, Class<? extends RunLine> type) {
            this.file = file;
            this.type = type;
        }

        public static Lines of(RunLine line) {
            for (Lines lines : values()) {
                if (lines.type.isInstance(line)) {
                    return lines;
                }
            }
            throw new AssertionError(line.getClass());
        }
    }

    /** Which event a line is stands in its field {@code event}. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "event")
    @JsonSubTypes({@JsonSubTypes.Type(value = RunEvent.RoleChanged.class, name = "role_changed"),
            @JsonSubTypes.Type(value = RunEvent.LeaderChanged.class, name = "leader_changed"),
            @JsonSubTypes.Type(value = RunEvent.TermChanged.class, name = "term_changed"),
            @JsonSubTypes.Type(value = RunEvent.FirstCommit.class, name = "first_commit"),
            @JsonSubTypes.Type(value = RunEvent.ActiveChanged.class, name = "active_changed"),
            @JsonSubTypes.Type(value = RunEvent.PreVoteRefused.class, name = "pre_vote_refused"),
            @JsonSubTypes.Type(value = RunEvent.Stall.class, name = "stall"),
            @JsonSubTypes.Type(value = RunEvent.Down.class, name = "down"),
            @JsonSubTypes.Type(value = RunEvent.Up.class, name = "up"),
            @JsonSubTypes.Type(value = RunEvent.Exited.class, name = "exited"),
            @JsonSubTypes.Type(value = RunEvent.Recovered.class, name = "recovered"),
            @JsonSubTypes.Type(value = RunEvent.Note.class, name = "note"),
            @JsonSubTypes.Type(value = RunEvent.Paused.class, name = "paused"),
            @JsonSubTypes.Type(value = RunEvent.Resumed.class, name = "resumed"),
            @JsonSubTypes.Type(value = RunEvent.ClockOffset.class, name = "clock_offset"),
            @JsonSubTypes.Type(value = RunEvent.InvariantBroken.class, name = "invariant_broken")})
    private static final class TypedEvent {}

    /** Whether an operation begins or has ended stands in its line's field {@code type}. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes({@JsonSubTypes.Type(value = Invocation.class, name = "invoke"),
            @JsonSubTypes.Type(value = Operation.class, name = "complete")})
    private static final class TypedHistory {}

    /** Seeds use all 64 bits, which a number in JavaScript or jq does not hold. */
    private abstract static class TextSeed {
        @JsonFormat(shape = JsonFormat.Shape.STRING)
        long seed;
    }

    /** Only a trial that measured a recovery or a transfer has that key. */
    private abstract static class TrialKeys extends TextSeed {
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        Optional<RecoveryRecord> recovery;
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        Optional<TransferRecord> transfer;
    }

    /** Only a filled system has that key. */
    private abstract static class SystemKeys {
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        Optional<FillRecord> fill;
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        Optional<Routing> routing;
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        Optional<SystemRecord.Clients> clients;
    }

    /** Masks every text, so that a new field cannot leak. Masked keys could coincide, and fail a safety check. */
    private static final class MaskedText extends JsonSerializer<String> {
        @Override
        public boolean isEmpty(SerializerProvider provider, String text) {
            return text.isEmpty();
        }

        @Override
        public void serialize(String text, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeString("key".equals(out.getOutputContext().getCurrentName()) ? text : Masking.apply(text));
        }
    }

    /** Most probes have neither key. */
    private abstract static class ProbeKeys {
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String value;
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String reason;
    }

    /** Fixed timeouts are written as they always were. */
    private abstract static class FixedUnlessSaid {
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean adaptive;
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String terms;
    }

    /** Only a fault on whole sites or named services, or with packet loss in percent, has these keys. */
    private abstract static class OptionalFaultKeys {
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<String> services;
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<List<String>> between;
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean oneWay;
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean provisional;
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        double loss;
    }

    private static final class Spelling extends JacksonAnnotationIntrospector {
        private static final long serialVersionUID = 1;

        @Override
        public String[] findEnumValues(MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants,
                String[] names) {
            return spelled(constants, names);
        }

        /** What Jackson before 2.16 asks, which many a project brings. */
        @Override
        @Deprecated
        public String[] findEnumValues(Class<?> type, Enum<?>[] constants, String[] names) {
            return spelled(constants, names);
        }

        private static String[] spelled(Enum<?>[] constants, String[] names) {
            for (int i = 0; i < constants.length; i++) {
                names[i] = constants[i] instanceof Role
                        ? constants[i].name()
                        : constants[i].name().toLowerCase(Locale.ROOT);
            }
            return names;
        }
    }

    /** Returns a line as its file spells it, without the line break. */
    public static String text(RunLine line) {
        try {
            return MAPPER.writerFor(Lines.of(line).type).writeValueAsString(line);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize this line: " + line, e);
        }
    }
}

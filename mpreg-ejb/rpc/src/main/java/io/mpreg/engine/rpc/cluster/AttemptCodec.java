package io.mpreg.engine.rpc.cluster;

import io.mpreg.api.Headers;
import io.mpreg.api.Priority;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.engine.rpc.graph.FailureType;
import io.mpreg.engine.rpc.provider.Attempt;
import io.mpreg.engine.rpc.provider.AttemptEnd;
import io.mpreg.engine.rpc.provider.Invocation;
import io.mpreg.engine.rpc.provider.Measurement;
import io.mpreg.wire.bin.Arguments;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.rpc.FunctionFailure;
import io.mpreg.wire.rpc.StepTry;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The frames of an attempt on another node. Each begins with the number that the calling node gave
 * the attempt. A later version may append fields.
 */
final class AttemptCodec {

    private static final int REPEATABLE = 1;
    private static final int ACCEPTS_CACHED = 2;
    private static final int MEASURED = 4;
    private static final int HAS_HEADERS = 8;
    private static final int STEP = 16;
    private static final int QUEUED = 32;
    private static final int HAS_TERMS = 64;

    /** The tag of the node in a result; that of its measurement is {@link #MEASURED}. */
    private static final int NODE = 16;

    /**
     * The tag of a failure's type. Newer tags come later, because an older node stops at an unknown
     * tag.
     */
    private static final int TYPE = 32;

    /** The tag of the exception of a queued try. */
    private static final int EXCEPTION = 64;

    /** The tag of a loss by a crash. */
    private static final int CRASHED = 65;

    private static final int RETURNED = 0;
    private static final int RAISED = 1;
    private static final int REFUSED = 2;
    private static final int NOT_STARTED = 3;
    private static final int LOST = 4;
    private static final int DENIED = 5;

    private static final Priority[] PRIORITIES = Priority.values();

    private AttemptCodec() {}

    /**
     * The start of an attempt. The deadline travels as the time that is left, because clocks
     * differ.
     */
    record Invoke(long number, String provider, Invocation invocation) {
        BinaryWriter write(long now) {
            boolean hasHeaders = !invocation.headers().values().isEmpty();
            BinaryWriter out =
                    begin(number)
                            .text(provider)
                            .octet(
                                    (invocation.repeatable() ? REPEATABLE : 0)
                                            | (invocation.acceptsCached() ? ACCEPTS_CACHED : 0)
                                            | (invocation.measured() ? MEASURED : 0)
                                            | (invocation.step() ? STEP : 0)
                                            | (invocation.queued() ? QUEUED : 0)
                                            | (invocation.terms().isPresent() ? HAS_TERMS : 0)
                                            | (hasHeaders ? HAS_HEADERS : 0))
                            .octet(invocation.priority().ordinal())
                            .number(Math.max(0, invocation.deadline() - now))
                            .text(invocation.requestId())
                            .text(invocation.command())
                            .text(invocation.function())
                            .text(invocation.correlationId())
                            .text(invocation.principal())
                            .texts(invocation.roles());
            Arguments.positional(out, invocation.args());
            Arguments.named(out, invocation.kwargs());
            if (hasHeaders) {
                out.headers(invocation.headers());
            }
            invocation.terms().ifPresent(terms -> out.sized(StepTry.FORM.toBytes(terms)));
            return out.end();
        }

        static Invoke read(BinaryReader in, long now) {
            long number = in.number();
            String provider = in.text();
            int flags = in.octet();
            Priority priority = PRIORITIES[Math.min(in.octet(), PRIORITIES.length - 1)];
            long deadline = now + in.number();
            return new Invoke(
                    number,
                    provider,
                    new Invocation(
                            in.text(),
                            in.text(),
                            in.text(),
                            in.text(),
                            in.text(),
                            roles(in),
                            (flags & REPEATABLE) != 0,
                            (flags & ACCEPTS_CACHED) != 0,
                            Arguments.positional(in),
                            Arguments.named(in),
                            priority,
                            deadline,
                            (flags & HAS_HEADERS) != 0 ? in.headers() : Headers.NONE,
                            (flags & MEASURED) != 0,
                            (flags & STEP) != 0,
                            (flags & QUEUED) != 0,
                            (flags & HAS_TERMS) != 0
                                    ? Optional.of(StepTry.FORM.fromBytes(in.sized()))
                                    : Optional.empty()));
        }

        private static Set<String> roles(BinaryReader in) {
            List<String> roles = in.list(BinaryReader::text);
            return roles.isEmpty() ? Set.of() : Set.copyOf(roles);
        }
    }

    /**
     * The result of an attempt.
     *
     * @param load the attempts that the provider still has, from all nodes
     * @param node the node that a gateway has chosen; empty within a cluster
     */
    record End(
            long number, int load, AttemptEnd end, @Nullable Measurement measurement, String node) {

        End(long number, int load, AttemptEnd end, @Nullable Measurement measurement) {
            this(number, load, end, measurement, "");
        }

        End(long number, int load, AttemptEnd end) {
            this(number, load, end, null);
        }

        BinaryWriter write() {
            BinaryWriter out = begin(number).number(load);
            if (end instanceof AttemptEnd.Returned returned) {
                Arguments.value(out.octet(RETURNED), returned.value());
            } else {
                out.octet(kind()).text(end.outcome().error().orElseThrow().message());
            }
            if (measurement != null) {
                Optional<CommandOutcome.Usage> usage = measurement.usage();
                // Zero stands for an absent figure.
                out.octet(MEASURED)
                        .number(measurement.queuedNanos())
                        .number(measurement.ranNanos())
                        .number(usage.map(used -> Math.round(used.cpuMs() * 1e6) + 1).orElse(0L))
                        .number(usage.map(used -> used.allocatedBytes().orElse(-1) + 1).orElse(0L));
            }
            if (!node.isEmpty()) {
                out.octet(NODE).text(node);
            }
            if (end instanceof AttemptEnd.Raised raised
                    && !raised.type().equals(FailureType.NONE)) {
                out.octet(TYPE).octet(raised.type().refusal() ? 1 : 0).texts(raised.type().names());
            }
            end.exception()
                    .ifPresent(text -> out.octet(EXCEPTION).text(text.type()).text(text.stack()));
            if (end instanceof AttemptEnd.Lost lost && lost.crashed()) {
                out.octet(CRASHED);
            }
            return out.end();
        }

        private int kind() {
            if (end instanceof AttemptEnd.Lost lost) {
                return lost.started() ? LOST : NOT_STARTED;
            }
            if (end instanceof AttemptEnd.Refused) {
                return REFUSED;
            }
            return end instanceof AttemptEnd.Denied ? DENIED : RAISED;
        }

        /** Reads a frame. A kind of a later version is a failure, which is never tried again. */
        static End read(BinaryReader in) {
            long number = in.number();
            int load = (int) in.number();
            AttemptEnd end =
                    switch (in.octet()) {
                        case RETURNED -> new AttemptEnd.Returned(Arguments.value(in));
                        case REFUSED -> new AttemptEnd.Refused(in.text());
                        case NOT_STARTED -> new AttemptEnd.Lost(in.text(), false);
                        case LOST -> new AttemptEnd.Lost(in.text(), true);
                        case DENIED -> new AttemptEnd.Denied(in.text());
                        default -> new AttemptEnd.Raised(in.text(), FailureType.NONE);
                    };
            int tag = nextTag(in);
            Measurement measurement = null;
            if (tag == MEASURED) {
                measurement = readMeasurement(in);
                tag = nextTag(in);
            }
            String node = "";
            if (tag == NODE) {
                node = in.text();
                tag = nextTag(in);
            }
            if (tag == TYPE && end instanceof AttemptEnd.Raised raised) {
                end = new AttemptEnd.Raised(raised.message(), readType(in));
                tag = nextTag(in);
            }
            if (tag == EXCEPTION && end instanceof AttemptEnd.Raised raised) {
                end =
                        new AttemptEnd.Raised(
                                raised.message(),
                                raised.type(),
                                Optional.of(new ExceptionText(in.text(), in.text())));
            }
            if (tag == CRASHED && end instanceof AttemptEnd.Lost lost) {
                end = new AttemptEnd.Lost(lost.message(), true, true);
            }
            return new End(number, load, end, measurement, node);
        }

        /* The bounds hold for the types of another cluster too. */
        private static FailureType readType(BinaryReader in) {
            boolean refusal = in.flag();
            FailureType sent = new FailureType(in.list(BinaryReader::text), refusal);
            return sent.equals(FailureType.UNSENDABLE_VALUE)
                    ? sent
                    : new FailureType(FunctionFailure.bounded(sent.names()), refusal);
        }

        private static int nextTag(BinaryReader in) {
            return in.hasMoreFields() ? in.octet() : 0;
        }

        private static Measurement readMeasurement(BinaryReader in) {
            long queued = in.number();
            long ran = in.number();
            long cpu = in.number() - 1;
            long bytes = in.number() - 1;
            return new Measurement(
                    queued,
                    ran,
                    cpu < 0
                            ? Optional.empty()
                            : Optional.of(
                                    new CommandOutcome.Usage(
                                            cpu / 1e6,
                                            bytes < 0
                                                    ? OptionalLong.empty()
                                                    : OptionalLong.of(bytes))));
        }
    }

    /** A function's report of its progress. */
    record Progress(long number, double percent, String step) {
        /** No function reports it, and only the caller of a step gets it. */
        private static final double RENEWAL = 101;

        /** Returns the report that the time of a step begins anew. */
        static Progress renewal(long number) {
            return new Progress(number, RENEWAL, "");
        }

        void passTo(Attempt attempt) {
            if (percent == RENEWAL) {
                attempt.renew();
            } else {
                attempt.progress(percent, step);
            }
        }

        BinaryWriter write() {
            return begin(number)
                    .number(Double.doubleToLongBits(Math.abs(percent)))
                    .text(step)
                    .end();
        }

        static Progress read(BinaryReader in) {
            return new Progress(in.number(), Double.longBitsToDouble(in.number()), in.text());
        }
    }

    static BinaryWriter cancel(long number) {
        return begin(number).end();
    }

    private static BinaryWriter begin(long number) {
        return new BinaryWriter().begin(0).number(number);
    }
}

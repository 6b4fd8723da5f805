package io.mpreg.bench;

/** The time under load that a subject gets before it is measured. */
public final class WarmUp {

    /** The parts of a warm-up that several variants share. */
    public static final int TURNS = 24;

    private static final int PER_VARIANT = 7;

    private WarmUp() {}

    /**
     * Returns the seconds that variants of MPREG share. The brief rounds of a quick run leave the
     * compiler no time to catch up.
     */
    public static double shared(Options options, int variants) {
        double usual = seconds(options, "mpreg");
        return options.quick()
                ? options.seconds("warm-up", Math.max(usual, PER_VARIANT * variants))
                : usual;
    }

    /**
     * Returns the seconds for a subject. The more code it has for the JIT compiler, the more it
     * gets; MPREG and Artemis get the most.
     */
    public static double seconds(Options options, String subject) {
        double quick =
                switch (subject) {
                    case "nats", "nats-forced", "jnats", "rabbitmq" -> 2;
                    case "redis" -> 1;
                    case "vertx" -> 5;

                    default -> 10;
                };
        return options.seconds("warm-up", options.quick() ? quick : 2 * quick);
    }
}

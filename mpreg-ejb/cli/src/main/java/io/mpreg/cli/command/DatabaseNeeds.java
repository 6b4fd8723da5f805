package io.mpreg.cli.command;

import io.mpreg.cli.command.ProductionCheck.Finding;
import io.mpreg.cli.command.ProductionCheck.Need;
import io.mpreg.cli.terminal.Row;
import io.mpreg.wire.monitor.ApplicationSetup.OutboxDatabase;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The settings of the applications' databases that production needs. */
final class DatabaseNeeds {

    private static final long LONGEST_SILENCE_S = 120;
    private static final Set<String> BEFORE_THESE_NEEDS = Set.of("0.2", "0.3", "0.4", "0.5");
    private static final String MANUAL = "docs/how-to/production.md#the-database";

    /**
     * A setting that is missing or unknown.
     *
     * @param fails false if it is only worth a note
     */
    record Gap(Finding finding, boolean fails) {}

    private DatabaseNeeds() {}

    static List<Gap> of(List<Row> applications) {
        return applications.stream()
                .filter(one -> one.text("outbox").equals(OutboxDatabase.SERVER.name()))
                .flatMap(DatabaseNeeds::keepalives)
                .distinct()
                .toList();
    }

    private static Stream<Gap> keepalives(Row application) {
        Row database = application.row("database");
        Row settings = database.row("settings");
        String name = "the database of " + application.text("application");
        if (settings.fields().isEmpty()) {
            return Stream.of(
                    note(
                            "MPREG cannot read how long " + name + " keeps a silent server's locks",
                            "Let it end the sessions of dead clients within a minute, see "
                                    + MANUAL));
        }
        long seconds = Long.parseLong(settings.text("silentClientSeconds"));
        Stream.Builder<Gap> gaps = Stream.builder();
        if (seconds == 0 || seconds > LONGEST_SILENCE_S) {
            gaps.add(
                    new Gap(
                            new Finding(
                                    Need.KEEPALIVE,
                                    name
                                            + " keeps the locks of a server that loses its power for "
                                            + (seconds == 0 ? "up to two hours" : seconds + " s"),
                                    remedy(database.text("product"))),
                            !BEFORE_THESE_NEEDS.contains(application.text("edition"))));
        }
        if (settings.text("proxied").equals("true")) {
            gaps.add(
                    note(
                            name
                                    + " seems to be behind a pooler or proxy, whose settings MPREG cannot read",
                            "Give that keepalives too, see " + MANUAL));
        }
        return gaps.build();
    }

    private static Gap note(String problem, String remedy) {
        return new Gap(new Finding(Need.KEEPALIVE, problem, remedy), false);
    }

    private static String remedy(String product) {
        return (product.equals("PostgreSQL")
                        ? "Set tcp_keepalives_idle=10, tcp_keepalives_interval=5, tcp_keepalives_count=3 and tcp_user_timeout=25000 in postgresql.conf, and reload it"
                        : "Set tcp_keepalive_time=10, tcp_keepalive_interval=5 and tcp_keepalive_probes=3 in its configuration, and restart it")
                + "; MPREG notices that within a minute";
    }
}

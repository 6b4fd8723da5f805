package io.mpreg.it.compatibility.twin.program;

import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A random program: a few scenes side by side, in rounds of one virtual minute. A seed and an
 * edition give the same program in every JVM.
 */
public final class Program {
    /** The time from the steps of a round to its fault, in which quick retries end. */
    private static final Duration BEFORE_FAULT = Duration.ofSeconds(12);

    /** The time after the last round, in which the timers of the steps end. A cluster saves it. */
    private static final Duration ENDING = Duration.ofMinutes(2);

    private final Setup setup;
    private final List<Step> steps = new ArrayList<>();
    private final List<Class<?>> beans = new ArrayList<>();
    private final List<String> text = new ArrayList<>();
    private final Map<String, String> observations = new LinkedHashMap<>();

    public Program(long seed, String edition, List<Scene> scenes) {
        setup = Setup.choose(new Dice(seed, edition, "configuration"), edition);
        for (Scene scene : scenes) {
            Dice dice = new Dice(seed, edition, scene.getClass().getSimpleName());
            if (dice.chance(setup.isClustered() ? 70 : 45)) {
                Script script = new Script(setup, dice);
                scene.write(script);
                steps.addAll(script.steps);
                beans.addAll(script.beans);
            }
        }
    }

    /** Runs the program, once. */
    public Trace run() {
        text.add(setup + " and the faults " + setup.faults());
        text.add("beans: " + beans.stream().map(Class::getSimpleName).toList());
        try (Stage stage = Stage.open(setup, beans)) {
            QueueClient queues = new Server(stage, "a").mpreg().queues();
            queues.create(QueueSpec.named(Desk.FORWARDED));
            for (int round = 0; round <= Setup.LAST_ROUND; round++) {
                if (round > 0) {
                    stage.beginRound();
                }
                runSteps(stage, round);
                runFaults(stage, round);
            }
            stage.beginRound();
            stage.advance(setup.isClustered() ? Duration.ZERO : ENDING);
            runSteps(stage, Script.END);
            observeEnd(stage);
        } catch (Exception | AssertionError e) {
            e.printStackTrace();
            observe(Trace.ABORTED, e.toString().lines().findFirst().orElseThrow());
        }
        return new Trace(text, observations);
    }

    private void runSteps(Stage stage, int round) {
        String faults =
                setup.faults().stream()
                        .filter(fault -> fault.lastsIn(round))
                        .map(fault -> " while " + fault)
                        .collect(Collectors.joining());
        int number = 0;
        for (Step step : steps) {
            if (step.round() == round) {
                String name = "step " + round + "." + ++number;
                String subject = name + faults + " " + step;
                text.add(subject);
                observe(subject, step.run(stage, name));
                stage.settle();
            }
        }
    }

    private void runFaults(Stage stage, int round) {
        for (Fault fault : setup.faults()) {
            if (round == fault.from() || round == fault.to()) {
                stage.advance(BEFORE_FAULT);
            }
            if (round == fault.from()) {
                text.add("fault " + fault);
                fault.begin(stage);
            }
            if (round == fault.to()) {
                text.add("end of the fault");
                fault.end(stage);
            }
        }
    }

    private void observeEnd(Stage stage) throws SQLException {
        stage.receptions().report(this::observe);
        stage.database().rows().forEach((work, rows) -> observe(work + ": rows", rows));
        new Server(stage, "a")
                .mpreg().queues().browse(Desk.FORWARDED, 1000).stream()
                        .map(message -> message.payload().text().replace("\"", ""))
                        .collect(
                                Collectors.groupingBy(
                                        work -> work, TreeMap::new, Collectors.counting()))
                        .forEach((work, count) -> observe(work + ": forwarded", count));
    }

    private void observe(String subject, Object value) {
        observations.put(subject, String.valueOf(value));
    }
}

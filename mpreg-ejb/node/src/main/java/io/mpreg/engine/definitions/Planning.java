package io.mpreg.engine.definitions;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.definitions.spi.Place;
import io.mpreg.engine.definitions.spi.Problems;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A {@link Plan} in the making, with the problems found so far. Not thread-safe. */
final class Planning {

    /** The use of a plan. */
    enum Purpose {
        /** It is only shown, so the caller needs no right to make its changes. */
        COMPARE,
        IMPORT,
        /** It creates what is missing, and leaves out what has a problem. */
        COMPLETE
    }

    private final Purpose purpose;
    private final Optional<Survey> pruning;
    private final Problems problems = new Problems();
    private final List<Plan.Step> steps = new ArrayList<>();

    /** In reverse, so that a schedule goes before the queue that it would create again. */
    private final Deque<List<Plan.Step>> removals = new ArrayDeque<>();

    private final List<Plan.Step> last = new ArrayList<>();
    private final List<Plan.Kept> kept = new ArrayList<>();
    private int unlisted;

    Planning(Purpose purpose, Optional<Survey> pruning) {
        this.purpose = purpose;
        this.pruning = pruning;
    }

    void beginSection() {
        removals.push(new ArrayList<>());
    }

    /** Plans one definition. A refusal becomes a problem in its line. */
    void at(Place place, Runnable planner) {
        problems.check(place, planner);
    }

    void refuse(Place place, MpregException refusal) {
        problems.add(place, refusal);
    }

    boolean onlyCompares() {
        return purpose == Purpose.COMPARE;
    }

    /** Runs a check of the caller's right to make a change, unless none is made. */
    void authorize(Runnable check) {
        if (!onlyCompares()) {
            check.run();
        }
    }

    boolean includes(Change change) {
        return purpose != Purpose.COMPLETE || change.action() == Change.Action.CREATE;
    }

    void add(Change change, Runnable action) {
        if (includes(change)) {
            (change.action() == Change.Action.REMOVE ? removals.element() : steps)
                    .add(new Plan.Step(List.of(change), action));
        }
    }

    /** Adds a step that changes no setting. */
    void addUpkeep(Runnable action) {
        steps.add(new Plan.Step(List.of(), action));
    }

    /** Adds changes that are made together, after all others. */
    void addLast(List<Change> changes, Runnable action) {
        last.add(new Plan.Step(List.copyOf(changes), action));
    }

    /** Returns the change that gives a definition its wanted settings; empty if it has them. */
    static Optional<Change> difference(
            Place place, Optional<Map<String, Object>> has, Map<String, Object> wanted) {
        return has.isEmpty()
                ? Optional.of(Change.creation(place.kind(), place.name(), wanted))
                : Change.between(place.kind(), place.name(), has.get(), wanted);
    }

    /**
     * Notes a definition that the file lacks, and plans its removal if it is to be pruned.
     *
     * @param reason why it stays, beside the reasons of the survey
     */
    void surplus(String kind, String name, Optional<String> reason, Runnable planner) {
        if (pruning.isEmpty()) {
            unlisted++;
            return;
        }
        Optional.ofNullable(pruning.get().kept().get(kind + " " + name))
                .or(() -> reason)
                .ifPresentOrElse(
                        why -> kept.add(new Plan.Kept(kind, name, why)),
                        () -> at(Place.outside(kind, name), planner));
    }

    /** Returns the survey of a plan that prunes, and an empty one otherwise. */
    Survey survey() {
        return pruning.orElse(new Survey(Map.of(), Map.of()));
    }

    /** Returns the refusal to change a definition that has another source. */
    static MpregException declaredElsewhere(String source, Change change) {
        return MpregException.of(
                ErrorCode.CONFLICT,
                source
                        + " declares it with other settings ("
                        + String.join(", ", change.settings())
                        + "); change it there, and leave it out here");
    }

    /** Returns the plan, or refuses the file. */
    Plan finish() {
        if (purpose != Purpose.COMPLETE) {
            problems.refuse();
        }
        List<Plan.Step> all = new ArrayList<>(steps);
        removals.forEach(all::addAll);
        all.addAll(last);
        return new Plan(all, kept, unlisted);
    }
}

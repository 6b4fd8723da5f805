package io.mpreg.engine.rpc.history;

import io.mpreg.engine.rpc.graph.Graph;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.List;

/**
 * The steps of a workflow whose turn has come, forwards and backwards. Each outcome costs as much
 * as its step has edges. Not thread-safe.
 */
final class Frontier {
    /** The open commands whose dependencies have succeeded. */
    final BitSet reached = new BitSet();

    /** The commands with an effect whose dependants have ended and are undone. */
    final BitSet undoable = new BitSet();

    private final Graph graph;

    // Indexed by command.
    private final int[] openDependencies;
    private final int[] openDependants;
    private final BitSet ended = new BitSet();
    private final BitSet effective = new BitSet();
    private final BitSet cleared = new BitSet();

    Frontier(Graph graph) {
        this.graph = graph;
        openDependencies =
                graph.commands().stream().mapToInt(one -> one.dependencies().size()).toArray();
        openDependants =
                graph.commands().stream().mapToInt(one -> one.dependants().size()).toArray();
        graph.commands().forEach(one -> reached.set(one.index(), one.dependencies().isEmpty()));
    }

    void ended(Fact.Outcome outcome, boolean canBeUndone) {
        int command = outcome.call();
        ended.set(command);
        reached.clear(command);
        effective.set(command, outcome.effect() && canBeUndone);
        if (outcome.succeeded()) {
            for (int next : graph.commands().get(command).dependants()) {
                if (--openDependencies[next] == 0 && !ended.get(next)) {
                    reached.set(next);
                }
            }
        }
        release(command);
    }

    void undone(int command) {
        effective.clear(command);
        undoable.clear(command);
        release(command);
    }

    /* A command with nothing to undo passes the turn on to its dependencies. */
    private void release(int first) {
        ArrayDeque<Integer> pending = new ArrayDeque<>(List.of(first));
        while (!pending.isEmpty()) {
            int command = pending.remove();
            if (!ended.get(command) || openDependants[command] > 0 || cleared.get(command)) {
                continue;
            }
            if (effective.get(command)) {
                undoable.set(command);
                continue;
            }
            cleared.set(command);
            for (int earlier : graph.commands().get(command).dependencies()) {
                openDependants[earlier]--;
                pending.add(earlier);
            }
        }
    }
}

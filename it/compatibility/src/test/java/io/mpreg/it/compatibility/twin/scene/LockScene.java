package io.mpreg.it.compatibility.twin.scene;

import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.MpregDeposed;
import io.mpreg.api.lock.MpregElected;
import io.mpreg.api.lock.MpregLocked;
import io.mpreg.it.compatibility.twin.program.Dice;
import io.mpreg.it.compatibility.twin.program.Scene;
import io.mpreg.it.compatibility.twin.program.Script;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Locks, an elected bean and counters. */
public final class LockScene implements Scene {

    @ApplicationScoped
    static class Guard {
        @MpregLocked(value = "door", waitFor = "1s")
        String enter() {
            return "entered";
        }

        @MpregElected("leader")
        void lead(FencedLock lock) {}

        @MpregDeposed("leader")
        void resign() {}
    }

    @Override
    public void write(Script script) {
        Dice dice = script.dice();
        script.deploy(Guard.class);
        Deque<FencedLock> held = new ArrayDeque<>();
        for (int round : script.rounds(4, 10)) {
            int amount = dice.between(0, 9);
            switch (dice.between(0, 7)) {
                case 0, 1 ->
                        script.step(
                                round,
                                "try to lock door",
                                server -> server.mpreg().locks().tryAcquire("door").map(held::add));
                case 2 ->
                        script.command(
                                round,
                                "release the last lock",
                                _ ->
                                        Optional.ofNullable(held.pollLast())
                                                .ifPresent(FencedLock::close));
                case 3 ->
                        script.step(
                                round,
                                "revoke door",
                                server -> server.mpreg().locks().revoke("door"));
                case 4 ->
                        script.transaction(
                                round,
                                "call a method that locks door",
                                server -> server.bean(Guard.class).enter());
                case 5 ->
                        script.step(
                                round,
                                "remove the counter",
                                server -> server.mpreg().counters().remove("count"));
                default ->
                        script.transaction(
                                round,
                                "count " + amount,
                                server -> server.mpreg().counters().add("count", amount));
            }
        }
        script.step(
                Script.END,
                "which locks are held",
                _ -> held.stream().map(FencedLock::isHeld).toList());
        script.step(
                Script.END,
                "list the locks",
                server ->
                        server.mpreg().locks().list().stream()
                                .map(lock -> lock.lock() + " waiting=" + lock.waiting())
                                .sorted()
                                .toList());
        script.step(
                Script.END, "read the counter", server -> server.mpreg().counters().get("count"));
    }
}

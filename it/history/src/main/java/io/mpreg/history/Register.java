package io.mpreg.history;

import java.util.List;
import java.util.Optional;

/** The model of a number that starts at 0. A compare-and-set returns the value that it found. */
public final class Register implements Model<Long, Register.CompareAndSet, Long> {
    /** An operation that writes {@code value} if it finds {@code expected}. */
    public record CompareAndSet(long expected, long value) {}

    @Override
    public Long initial() {
        return 0L;
    }

    @Override
    public List<Long> step(Long state, CompareAndSet input, Optional<Long> output) {
        if (output.isPresent() && !output.get().equals(state)) {
            return List.of();
        }
        return List.of(state == input.expected() ? input.value() : state);
    }
}

package io.mpreg.cli.terminal;

/** Ends a command with success before its change, when a dry run has printed the effect. */
public final class DryRunEnd extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public DryRunEnd() {
        super(null, null, false, false);
    }
}

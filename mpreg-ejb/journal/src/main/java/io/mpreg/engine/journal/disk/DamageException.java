package io.mpreg.engine.journal.disk;

/** Signals a damaged journal file, or one in a newer format. */
public final class DamageException extends Exception {

    private static final long serialVersionUID = 1L;

    private final String folder;
    private final String file;
    private final long offset;
    private final boolean newer;

    public static DamageException in(Disk disk, String file, long offset, String what) {
        return new DamageException(disk.name(), file, offset, what, false);
    }

    public DamageException(String folder, String file, long offset, String what, boolean newer) {
        super(
                "The journal in "
                        + folder
                        + (newer ? " cannot be read: " : " is damaged: ")
                        + file
                        + " at "
                        + offset
                        + ": "
                        + what);
        this.folder = folder;
        this.file = file;
        this.offset = offset;
        this.newer = newer;
    }

    String folder() {
        return folder;
    }

    public String file() {
        return file;
    }

    public long offset() {
        return offset;
    }

    /** Returns whether a newer version wrote the file, so there is nothing to repair. */
    public boolean newer() {
        return newer;
    }
}

package io.mpreg.engine.journal.disk;

/** A journal holds something that was never written so. */
public final class DamageException extends Exception {

    private static final long serialVersionUID = 1L;

    private final String folder;
    private final String file;
    private final long offset;
    private final boolean newer;

    /** Something stands in a file that was never written so. */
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

    /** Whether a newer version wrote it, so that there is nothing to repair. */
    public boolean newer() {
        return newer;
    }
}

package io.mpreg.ejb.storage;

import io.mpreg.api.MpregStorageException;

/** A retryable failure: the data folder is locked by another process, which may be stopping. */
public class StorageInUseException extends Exception {

    private static final long serialVersionUID = 1L;

    private final MpregStorageException problem;

    StorageInUseException(MpregStorageException problem) {
        super(problem.getMessage(), problem);
        this.problem = problem;
    }

    /** Returns the error to report when the retries run out. */
    public MpregStorageException problem() {
        return problem;
    }
}

-- The table of mpreg.cluster.witness, in standard SQL. MPREG's tests run it on PostgreSQL and MariaDB.
-- The user of the data source needs SELECT, INSERT, UPDATE and DELETE.
CREATE TABLE MPREG_VOTE (
    ID VARCHAR(128) NOT NULL PRIMARY KEY,
    TURN NUMERIC(19) NOT NULL,
    HOLDER NUMERIC(19) NOT NULL
);

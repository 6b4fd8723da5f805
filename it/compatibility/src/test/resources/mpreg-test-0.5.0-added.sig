io.mpreg.test.TestCluster method skip(java.time.Duration) public void

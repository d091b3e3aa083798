import java.io.File;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.hdfs.MiniDFSCluster;

/** Hadoop's mini cluster runs a name node and a data node on this machine, until the process is ended. */
public final class LocalHdfs {
    public static void main(String[] arguments) throws Exception {
        if (arguments.length != 2) {
            throw new IllegalArgumentException("give PORT FOLDER");
        }
        try (MiniDFSCluster hdfs = new MiniDFSCluster.Builder(new Configuration(), new File(arguments[1]))
                .nameNodePort(Integer.parseInt(arguments[0]))
                .build()) {
            System.out.println("ready: " + hdfs.getURI());
            Thread.currentThread().join();
        }
    }
}

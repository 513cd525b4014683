import java.util.TreeMap;
import com.dangdang.config.service.zookeeper.ZookeeperConfigGroup;
import com.dangdang.config.service.zookeeper.ZookeeperConfigProfile;

/** Prints the keys that Config Toolkit reads below /config/toolkit/GROUP. */
public class ToolkitReader {
  public static void main(String[] args) throws Exception {
    ZookeeperConfigProfile profile = new ZookeeperConfigProfile(args[0], "/config", "toolkit");
    CommandLoop.serve((group, words) -> new TreeMap<>(new ZookeeperConfigGroup(profile, group)).toString());
  }
}

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.cloud.zookeeper.config.ZookeeperPropertySource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.FileSystemResource;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;

/** Prints the properties that Spring Boot reads from a file, and those that Spring Cloud Zookeeper reads from znodes. */
public class ConfigReader {
  public record Server(String name, List<Integer> ports) {}

  public static void main(String[] args) throws Exception {
    CuratorFramework curator = CuratorFrameworkFactory.newClient(args[0], new RetryOneTime(1000));
    curator.start();
    CommandLoop.serve((command, words) -> new ObjectMapper().writeValueAsString(switch (command) {
      case "file" -> readFile(words[0]);
      case "znodes" -> toMap(new ZookeeperPropertySource(words[0], curator));
      case "bind" -> bindServers(args[0], words[0]);
      default -> throw new IllegalArgumentException("Unknown command: " + command);
    }));
  }

  /** Spring reads a JSON file with its YAML loader. */
  private static List<Map<String, String>> readFile(String file) throws Exception {
    PropertySourceLoader loader =
        file.endsWith(".properties") ? new PropertiesPropertySourceLoader() : new YamlPropertySourceLoader();
    List<Map<String, String>> documents = new ArrayList<>();
    for (PropertySource<?> source : loader.load(file, new FileSystemResource(file))) {
      documents.add(toMap((EnumerablePropertySource<?>) source));
    }
    return documents;
  }

  private static Map<String, String> toMap(EnumerablePropertySource<?> source) {
    Map<String, String> properties = new TreeMap<>();
    for (String name : source.getPropertyNames()) properties.put(name, String.valueOf(source.getProperty(name)));
    return properties;
  }

  /** Starts an application that imports its configuration from ZooKeeper, and binds a list of objects. */
  private static List<Server> bindServers(String connectString, String application) {
    try (ConfigurableApplicationContext context = new SpringApplicationBuilder(ConfigReader.class)
        .properties("spring.application.name=" + application, "spring.config.import=zookeeper:" + connectString)
        .run()) {
      return Binder.get(context.getEnvironment()).bind("servers", Bindable.listOf(Server.class)).get();
    }
  }
}

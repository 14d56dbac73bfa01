import CSQLite
import Cron
import Scheduler0Client
import Secrets
import Sockets
import Suggestions
import UserInput

_ = HTTPTransport()
print(Cron.name, CSQLite.name, Secrets.name, Sockets.name, Suggestions.name, UserInput.name)

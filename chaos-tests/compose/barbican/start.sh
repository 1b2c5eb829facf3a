# Barbican exits if the database or its tables are not there yet.
until pg_isready -q -d "$OS_DEFAULT__SQL_CONNECTION"; do sleep 1; done
# By default, gunicorn closes an idle connection after 2 s, which would fail a request that is under way.
until python3 -m gunicorn --chdir /etc/barbican --bind 0.0.0.0:9311 --threads 32 --timeout 120 --keep-alive 600 wsgi; do
  sleep 2
done

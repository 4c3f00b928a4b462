//! A Postgres database for one test.

use std::hash::{DefaultHasher, Hash, Hasher};

use sqlx::migrate::Migrator;
use sqlx::{AssertSqlSafe, Connection, Executor, PgConnection, PgPool};
use usher_outbound::database::Database;

/// Creates an empty database on the server of `url`, and returns the new database's URL.
pub async fn create_database(url: &str, name: &str) -> String {
    let mut server = connect(url).await;
    execute(&mut server, format!("CREATE DATABASE {name}")).await;
    server.close().await.unwrap();
    database_url(url, name)
}

/// Like [`create_database`], but with `migrations` applied. It copies a template, which is much cheaper than migrating.
pub async fn create_migrated_database(url: &str, name: &str, migrations: &Migrator) -> String {
    let mut server = connect(url).await;
    let template = template_name(migrations);

    execute(&mut server, format!("SELECT pg_advisory_lock(hashtext('{template}'))")).await;
    let lookup = sqlx::query("SELECT FROM pg_database WHERE datname = $1").bind(&template);
    if lookup.fetch_optional(&mut server).await.unwrap().is_none() {
        // The template gets its name last, so that an interrupted test leaves no incomplete one.
        let mut database = connect(&create_database(url, name).await).await;
        migrations.run_direct(None, &mut database, false).await.unwrap();
        database.close().await.unwrap();
        execute(&mut server, format!("ALTER DATABASE {name} RENAME TO {template}")).await;
    }
    server.execute("SELECT pg_advisory_unlock_all()").await.unwrap();

    execute(&mut server, format!("CREATE DATABASE {name} TEMPLATE {template}")).await;
    server.close().await.unwrap();
    database_url(url, name)
}

/// Drops a database on the server of `url`, and disconnects its clients.
pub async fn drop_database(url: &str, name: &str) {
    let mut server = connect(url).await;
    execute(&mut server, format!("DROP DATABASE {name} WITH (FORCE)")).await;
    server.close().await.unwrap();
}

/// The name depends on the migrations, because a server may keep running while they are edited.
fn template_name(migrations: &Migrator) -> String {
    let mut hasher = DefaultHasher::new();
    for migration in migrations.iter() {
        (migration.version, &migration.checksum).hash(&mut hasher);
    }
    format!("migrated_{:x}", hasher.finish())
}

fn database_url(server_url: &str, name: &str) -> String {
    format!("{}/{name}", server_url.rsplit_once('/').unwrap().0)
}

/// Connects through [`Database`], whose login is optimised.
async fn connect(url: &str) -> PgConnection {
    let database = Database::from(PgPool::connect_lazy(url).unwrap());
    database.acquire().await.expect("Postgres must be reachable").detach()
}

async fn execute(connection: &mut PgConnection, statement: String) {
    connection.execute(AssertSqlSafe(statement)).await.unwrap();
}
